import { testExports } from './exports/replay.ts';

testExports('dca61ab00');
