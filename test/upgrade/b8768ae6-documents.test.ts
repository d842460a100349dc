import { testDocuments } from './documents/check.ts';

testDocuments('b8768ae6', ['b8768ae6-texts']);
