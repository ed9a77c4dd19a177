// What the engine needs for a MapReduce job: its processes, its table, and what is checked of it.
import '../check/attempts.ts';
import '../check/job.ts';
import '../machine/jobTable.ts';
import '../process/jobNode.ts';
import '../process/replicatedCoordinator.ts';
import '../sim/jobBytes.ts';
import '../world/createJob.ts';
import '../world/judgeJob.ts';
