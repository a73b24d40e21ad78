/** Imported before the client library, which fails with a `TypeError` while it loads on a Node that is too old. */
import { checkNodeVersion } from '@raft/base/helpers';

checkNodeVersion();
