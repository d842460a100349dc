import { testExports } from './exports/replay.ts';

testExports('c2007be21');
