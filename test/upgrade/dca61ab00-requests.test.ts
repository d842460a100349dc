import { testRequests } from './requests/replay.ts';

testRequests('dca61ab00');
