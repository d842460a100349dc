import { testPeople } from './people-checks.ts';

await testPeople('b9f855037', 4);
