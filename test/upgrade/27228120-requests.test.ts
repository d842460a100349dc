import { testRequests } from './requests/replay.ts';

testRequests('27228120');
