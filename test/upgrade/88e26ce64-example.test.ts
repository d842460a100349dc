import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('88e26ce64-example');
testBackup('88e26ce64-example', 'embedded');
