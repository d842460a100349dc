import { testPeople } from './people-checks.ts';

await testPeople('c2007be21', 8);
