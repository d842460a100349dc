import { testExports } from './exports/replay.ts';

testExports('7153cd828');
