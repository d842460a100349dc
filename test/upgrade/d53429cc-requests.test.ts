import { testRequests } from './requests/replay.ts';

testRequests('d53429cc');
