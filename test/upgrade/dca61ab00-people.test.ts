import { testPeople } from './people-checks.ts';

await testPeople('dca61ab00', 6);
