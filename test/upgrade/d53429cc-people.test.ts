import { testPeople } from './people-checks.ts';

await testPeople('d53429cc', 6);
