import { testRequests } from './requests/replay.ts';

testRequests('99730aa7');
