import { testRequests } from './requests/replay.ts';

testRequests('c2007be21', { rewords: true });
