import { testPeople } from './people-checks.ts';

for (const rank of [1, 2, 3, 4, 5]) testPeople(`7153cd828-people-${rank}`);
