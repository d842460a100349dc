import { testDocuments } from './documents/check.ts';

testDocuments('7153cd828');
