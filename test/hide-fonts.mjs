// Loaded before the tests that run with Node alone. Totem's child processes inherit no variable, so this gives them
// font settings that name no font.
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { fileURLToPath } from 'node:url';

const FONTCONFIG_FILE = fileURLToPath(new URL('../src/kit/pdf/no-host-fonts.conf', import.meta.url));
const { fork } = childProcess;

childProcess.fork = (entry, options, ...rest) =>
  fork(entry, options?.env ? { ...options, env: { ...options.env, FONTCONFIG_FILE } } : options, ...rest);
syncBuiltinESMExports();
