import { testRequests } from './requests/replay.ts';

testRequests('7153cd828');
