import { testDocuments } from './documents/check.ts';

testDocuments('d53429cc');
