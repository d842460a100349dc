import { testDocuments } from './documents/check.ts';

testDocuments('88e26ce64');
