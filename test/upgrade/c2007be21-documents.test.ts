import { testDocuments } from './documents/check.ts';

testDocuments('c2007be21');
