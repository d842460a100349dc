import { testDocuments } from './documents/check.ts';

testDocuments('b9f855037');
