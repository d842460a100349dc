import { testPeople } from './people-checks.ts';

await testPeople('99730aa7', 5);
