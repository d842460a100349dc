import { testPeople } from './people-checks.ts';

for (const rank of [1, 2, 3, 4, 5, 6, 7, 8]) testPeople(`27228120-people-${rank}`);
