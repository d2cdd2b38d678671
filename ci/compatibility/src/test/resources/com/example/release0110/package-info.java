/**
 * A program that follows the manual of version 0.11.0, and was compiled against that version. The
 * classes beside the sources are run as they are: nothing compiles them again.
 */
package com.example.release0110;
