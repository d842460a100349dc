import { testPeople } from './people-checks.ts';

for (const rank of [1, 2, 3, 4, 5, 6, 7, 8]) testPeople(`c2007be21-people-${rank}`);
