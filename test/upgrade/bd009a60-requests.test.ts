import { testRequests } from './requests/replay.ts';

testRequests('bd009a60');
