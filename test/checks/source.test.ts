// The checks of the source. Each counts as one test.
import { check } from './check.ts';

// One checker takes a quarter less processor time than four, which repeat each other's work. So do fewer collections by Go.
check('types (tsc)', 'typescript/bin/tsc', ['-p', 'tsconfig.json', '--checkers', '1'], {
  GOGC: '300',
  GOMEMLIMIT: '2GiB',
});
check('lint (Biome)', '@biomejs/biome/bin/biome', ['check', '.']);
check('unused code (Knip)', 'knip/bin/knip.js', []);
