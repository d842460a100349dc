import { testPeople } from './people-checks.ts';

for (const rank of [1, 2, 3, 4, 5, 6]) testPeople(`88e26ce64-people-${rank}`);
