import { runInForm } from './run-in-form.ts';

runInForm('member');
