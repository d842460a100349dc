import { testDocuments } from './documents/check.ts';

testDocuments('27228120');
