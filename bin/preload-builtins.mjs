// Node ships its own modules compiled, but V8 refuses that code once engine.mjs has changed an option. Those that a server
// needs are loaded before: compiling them again took a tenth of a start.
import 'node:child_process';
import 'node:crypto';
import 'node:dns/promises';
import 'node:fs/promises';
import 'node:http';
import 'node:http2';
import 'node:https';
import 'node:os';
import 'node:perf_hooks';
import 'node:readline';
import 'node:stream/consumers';
import 'node:stream/web';
import 'node:util';
import 'node:worker_threads';
import 'node:zlib';
