import { testPeople } from './people-checks.ts';

await testPeople('88e26ce64', 6);
