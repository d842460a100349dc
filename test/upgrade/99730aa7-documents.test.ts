import { testDocuments } from './documents/check.ts';

testDocuments('99730aa7');
