import { testDocuments } from './documents/check.ts';

testDocuments('27228120', ['27228120-people-4']);
