import { testRequests } from './requests/replay.ts';

testRequests('2431bf4');
