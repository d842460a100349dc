import { testRequests } from './requests/replay.ts';

testRequests('b8768ae6');
