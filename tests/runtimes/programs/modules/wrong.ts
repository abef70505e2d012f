import { nothing } from "redlatch";

export default nothing;
