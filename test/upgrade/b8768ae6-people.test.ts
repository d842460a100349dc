import { testPeople } from './people-checks.ts';

await testPeople('b8768ae6', 5);
