import { testDocuments } from './documents/check.ts';

testDocuments('dca61ab00');
