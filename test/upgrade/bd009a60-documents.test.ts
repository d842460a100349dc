import { testDocuments } from './documents/check.ts';

testDocuments('bd009a60');
