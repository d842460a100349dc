import { testPeople } from './people-checks.ts';

for (const rank of [1, 2, 3, 4, 5]) testPeople(`b8768ae6-people-${rank}`);
