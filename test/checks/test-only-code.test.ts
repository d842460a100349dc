import { check } from './check.ts';

check('code that only tests use (Knip)', 'knip/bin/knip.js', ['--production', '--include', 'files,exports']);
