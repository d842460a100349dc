import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('b8768ae6-example');
testBackup('b8768ae6-example', 'embedded');
