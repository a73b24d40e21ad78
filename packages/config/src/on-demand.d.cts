import type pino from 'pino';
import type pinoPretty from 'pino-pretty';
import type * as yaml from 'yaml';

export function loadPino(): typeof pino;
export function loadPinoPretty(): typeof pinoPretty;
export function loadYaml(): typeof yaml;
