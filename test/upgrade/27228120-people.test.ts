import { testPeople } from './people-checks.ts';

await testPeople('27228120', 8);
