import { testDocuments } from './documents/check.ts';

testDocuments('2431bf4');
