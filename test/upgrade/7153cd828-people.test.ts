import { testPeople } from './people-checks.ts';

await testPeople('7153cd828', 5);
